let told: string | undefined;

/** Tells the bench what comes next in this row, so that it can say so when the row never gets past it. */
export function nowWaitFor(what: string): void {
  if (what === told) return;
  told = what;
  process.send?.({ waitsFor: what });
}
