import { type Markup, markup } from '../../text/index.ts';

/** A table that can be sorted by its heads; a head that begins with # is a number's. */
export function table(heads: readonly string[], body: readonly Markup[]): Markup {
  const head = heads.map((text) =>
    text.startsWith('#')
      ? markup`<th class="number" scope="col"><button type="button">${text.slice(1)}</button></th>`
      : markup`<th scope="col"><button type="button">${text}</button></th>`,
  );
  return markup`<div class="scroll"><table><thead><tr>${head}</tr></thead><tbody>${body}</tbody></table></div>`;
}
