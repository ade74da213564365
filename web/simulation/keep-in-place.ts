/// <reference lib="dom" />

/**
 * Runs `update`, then scrolls by as much as it has pushed `element` down, so that a button stays
 * under the reader's finger.
 */
export function keepInPlace(element: HTMLElement, update: () => void): void {
  const { top } = element.getBoundingClientRect();
  update();
  if (top > innerHeight) return;
  for (let parent = element.parentElement; parent; parent = parent.parentElement) {
    const shift = Math.round(element.getBoundingClientRect().top - top);
    if (shift === 0) return;
    parent.scrollBy({ top: shift, behavior: 'instant' });
  }
}
