/**
 * Takes numbers that are read only to have the processor fetch their memory beside other things, as in `fetched[0] = table[place]`: JavaScript
 * has no prefetch, and what is not used is not read. What is in it means nothing.
 */
export const fetched: Float64Array = new Float64Array(1);
