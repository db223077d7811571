/** Stands for a block, or a whole file, that is retired. */
export class Freeable {
  frees = 0;

  free(): void {
    this.frees += 1;
  }
}
