/** Fetching memory ahead. JavaScript has no prefetch, and what is not used is not read. */

/** Takes numbers that are read only to have the processor fetch them beside other things: `fetched[0] = table[place]`. What is in it means nothing. */
export const fetched: Float64Array = new Float64Array(1);
