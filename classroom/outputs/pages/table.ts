import { type Markup, markup } from '../../../text/index.ts';

/** Renders a sortable table. A header that starts with `#` marks a numeric column. */
export function renderTable(headers: readonly string[], body: readonly Markup[]): Markup {
  const headerCells = headers.map((text) =>
    text.startsWith('#')
      ? markup`<th class="number" scope="col"><button type="button">${text.slice(1)}</button></th>`
      : markup`<th scope="col"><button type="button">${text}</button></th>`,
  );
  return markup`<div class="scroll"><table><thead><tr>${headerCells}</tr></thead><tbody>${body}</tbody></table></div>`;
}
