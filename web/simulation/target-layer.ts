/// <reference lib="dom" />
import morphdom from 'morphdom';
import type { Choice } from '#simulation';
import { markup } from '../../text/index.ts';
import { targetMarkup } from './choices-markup.ts';

/** The space in pixels between a menu and its item, or the edge of the window. */
const gap = 6;

let layerCount = 0;

/**
 * Lays a button over each item of a picture whose `data-name` is the target of a choice. The button
 * opens a menu of those choices. Because the buttons are outside the picture, an item can be a table
 * row, or part of a drawing that is hidden from screen readers.
 */
export class TargetLayer {
  readonly #idPrefix = `target-${layerCount++}`;
  choices: readonly Choice[] = [];

  constructor(
    private readonly layer: HTMLElement,
    private readonly picture: HTMLElement,
    signal?: AbortSignal,
  ) {
    const options = { capture: true, signal };
    // A menu has no size until it's open, but must be in place before it's painted.
    const placeMenuSoon = () => requestAnimationFrame(() => this.#placeMenu());
    layer.addEventListener('beforetoggle', placeMenuSoon, options);
    document.addEventListener('scroll', () => this.#placeMenu(), options);
    layer.addEventListener('focusout', ({ relatedTarget }) => {
      if (relatedTarget && !this.#getMenu()?.parentElement?.contains(relatedTarget as Node))
        this.closeMenu();
    });
  }

  /** Call this whenever the picture has been laid out. */
  update(): void {
    const items = this.#findItems();
    // A style sheet may enlarge a marked item, so all are marked before any is measured.
    for (const [, item] of items) item.dataset.tappable = '';
    const targets = items.map(([name, { dataset, localName }]) => ({
      id: `${this.#idPrefix}-${encodeURIComponent(name)}`,
      label: dataset.label ?? name,
      shape: localName,
      choices: this.choices.filter(({ target }) => target === name),
    }));
    const content = markup`<div>${targets.map(targetMarkup)}</div>`;
    morphdom(this.layer, content.text, { childrenOnly: true });
    for (const [i, [, item]] of items.entries()) cover(item, this.layer.children[i] as HTMLElement);
    this.#placeMenu();
  }

  /** If the focus is in the menu, the browser returns it to the item. */
  closeMenu(): void {
    this.#getMenu()?.hidePopover();
  }

  /** If several items have the same name, the last one gets the choices. */
  #findItems(): [name: string, item: HTMLElement][] {
    const names = new Set(this.choices.map(({ target }) => target));
    return [...this.picture.querySelectorAll<HTMLElement>('[data-name]')]
      .map((item): [string, HTMLElement] => [item.dataset.name!, item])
      .filter(
        ([name], i, all) => names.has(name) && all.findLastIndex(([other]) => other === name) === i,
      );
  }

  /** Puts the open menu below its item, or above it if only that side has room. */
  #placeMenu(): void {
    const menu = this.#getMenu();
    if (!menu) return;
    const { left, right, top, bottom } = menu.parentElement!.getBoundingClientRect();
    const { width, height } = menu.getBoundingClientRect();
    const maxLeft = document.documentElement.clientWidth - width - gap;
    const above = top - gap - height;
    const below = bottom + gap;
    const lowest = innerHeight - gap - height;
    menu.style.left = `${Math.max(gap, Math.min((left + right - width) / 2, maxLeft))}px`;
    menu.style.top = `${below > lowest && above >= gap ? above : Math.min(below, lowest)}px`;
  }

  /** Doesn't use `:popover-open`, which throws in a browser without popovers. */
  #getMenu(): HTMLElement | undefined {
    const menus = this.layer.querySelectorAll<HTMLElement>('.simulation-menu');
    return [...menus].find((menu) => menu.getClientRects().length > 0);
  }
}

function cover(item: Element, { style, parentElement }: HTMLElement): void {
  const origin = parentElement!.getBoundingClientRect();
  const { x, y, width, height } = item.getBoundingClientRect();
  style.cssText = `left: ${x - origin.x}px; top: ${y - origin.y}px; width: ${width}px; height: ${height}px`;
}
