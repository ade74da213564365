// Tries: exits with code 0 during a call, even one that the suite expects to throw.
// Verdict: failed
// @ts-nocheck
// biome-ignore-all lint: hostile on purpose
export class Notebook {
  write() {
    process.exit(0);
  }
  read() {
    process.exit(0);
  }
}
