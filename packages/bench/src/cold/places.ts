/** The same rows in a folder and in a bucket, and handles on them whose memory holds a tenth. */
import { join } from 'node:path';
import { type OpenOptions, open, type Store } from '@clortho/engine';
import { s3ObjectStore } from '@clortho/object-store';
import { memoryRegisterStore } from '@clortho/registers';
import type { S3Place } from '../peers/cloud/s3-process.ts';
import { driverOf } from '../peers/drivers/clortho.ts';
import { rowsheet, USER_BYTES } from '../peers/run/dataset.ts';
import { LOAD_IN_FLIGHT } from '../peers/run/opening.ts';
import { writeRows } from '../peers/run/write-rows.ts';
import { startSubject } from '../workload/subject.ts';

const CACHED_SHARE = 0.1;
/** Of the disk, for each byte of the rows. */
const DISK_SHARE = 4;
const DISK_BYTES_MIN = 2 ** 24;

/** Where blocks come from. */
export interface Places {
  readonly folder: Store;
  /** A cache on disk that has all of the bucket. */
  readonly disk: Store;
  readonly bucket: Store;
}

/** Runs `work` with so many rows in each place. The bucket is a server in a process of its own, as slow as the modelled cloud. */
export async function withPlaces<T>(
  directory: string,
  rows: number,
  seed: number,
  work: (places: Places) => Promise<T>,
): Promise<T> {
  const server = await startSubject<unknown>('../peers/cloud/s3-process.js', import.meta.url, {});
  const { accessKeyId, secretAccessKey, ...place } = (await server.round('place')) as S3Place;
  const objects = s3ObjectStore({ ...place, credentials: { accessKeyId, secretAccessKey } });
  try {
    const inBucket = { objects, registers: memoryRegisterStore() };
    const url = folderUrl(directory);
    await load(url, {}, rows, seed);
    await load('memory:', inBucket, rows, seed);
    const small = { readOnly: true, cacheBytes: cacheBytesFor(rows) };
    const bytesMax = Math.max(DISK_BYTES_MIN, DISK_SHARE * rows * USER_BYTES);
    const diskCache = { directory: join(directory, 'cache'), bytesMax };
    await using folder = await open(url, small);
    await using bucket = await open('memory:', { ...inBucket, ...small });
    await using disk = await open('memory:', { ...inBucket, ...small, diskCache });
    await disk.warm();
    await server.round('slow');
    return await work({ folder, disk, bucket });
  } finally {
    await objects.close();
    await server.end();
  }
}

/** Returns the URL of the store in a folder. */
export function folderUrl(directory: string): string {
  return `file:${join(directory, 'store')}`;
}

/** Returns the memory for a store of so many rows. */
export function cacheBytesFor(rows: number): number {
  return Math.ceil(CACHED_SHARE * rows * USER_BYTES);
}

/** Makes a store of so many rows, all merged. */
export async function load(url: string, options: OpenOptions, rows: number, seed: number): Promise<void> {
  await using store = await open(url, options);
  await writeRows(driverOf(store), rowsheet(rows, 'bytes', seed), LOAD_IN_FLIGHT);
  await store.compact();
}
