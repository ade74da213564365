let lastReported: string | undefined;

/**
 * Reports what this row is about to wait for, so that the parent process can name it if the row
 * times out.
 */
export function reportWaitingFor(description: string): void {
  if (description === lastReported) return;
  lastReported = description;
  process.send?.({ waitsFor: description });
}
