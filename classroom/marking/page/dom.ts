/// <reference lib="dom" />
/// <reference lib="dom.iterable" />

type Child = Node | string | false | null;

/** An element with properties and children. What learners wrote comes as text, and stays text. */
export function make<Tag extends keyof HTMLElementTagNameMap>(
  tag: Tag,
  properties: Partial<HTMLElementTagNameMap[Tag]> & { readonly aria?: Record<string, string> } = {},
  ...children: readonly Child[]
): HTMLElementTagNameMap[Tag] {
  const { aria = {}, ...own } = properties;
  const element = Object.assign(document.createElement(tag), own);
  for (const [name, value] of Object.entries(aria)) element.setAttribute(`aria-${name}`, value);
  element.append(...children.filter((child) => child !== null && child !== false));
  return element as HTMLElementTagNameMap[Tag];
}

/** A button that does something. */
export function makeButton(label: string, press: () => void, title = ''): HTMLButtonElement {
  return make('button', { type: 'button', textContent: label, title, onclick: press });
}
