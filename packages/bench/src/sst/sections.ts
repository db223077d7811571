/** The tables of the page, in its order. */
import type { Section } from '../report/figure.ts';
import type { Setup } from './packed-rows.ts';
import { codec } from './sections/codec.ts';
import { cold } from './sections/cold.ts';
import { encode } from './sections/encode.ts';
import { filter } from './sections/filter.ts';
import { get } from './sections/get.ts';
import { scan } from './sections/scan.ts';
import { size } from './sections/size.ts';

/** Measures what one table has. */
export type Measure = (setup: Setup) => Section | Promise<Section>;

/** By their names. */
export const SECTIONS: Readonly<Record<string, Measure>> = { encode, codec, scan, get, filter, size, cold };
