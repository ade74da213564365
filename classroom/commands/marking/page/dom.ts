/// <reference lib="dom" />
/// <reference lib="dom.iterable" />

type Child = Node | string | false | null;

/**
 * Creates an element with properties and children. String children become text nodes, so student
 * input is never parsed as HTML.
 */
export function createElement<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  properties: Partial<HTMLElementTagNameMap[Tag]> & { readonly aria?: Record<string, string> } = {},
  ...children: readonly Child[]
): HTMLElementTagNameMap[Tag] {
  const { aria = {}, ...rest } = properties;
  const element = Object.assign(document.createElement(tag), rest);
  for (const [name, value] of Object.entries(aria)) element.setAttribute(`aria-${name}`, value);
  element.append(...children.filter((child) => child !== null && child !== false));
  return element as HTMLElementTagNameMap[Tag];
}

export function createButton(label: string, onClick: () => void, title = ''): HTMLButtonElement {
  return createElement('button', { type: 'button', textContent: label, title, onclick: onClick });
}
