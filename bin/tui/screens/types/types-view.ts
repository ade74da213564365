import { type KitType, searchKit } from '../../../../presenter/index.ts';
import { fitBlock, type Line, pickable, span } from '../../../../text/index.ts';
import { t } from '../../../../text/messages.ts';
import { renderDeclaration, renderTypeSummaries } from '../../../kit-types/render-types.ts';
import { bodyRows } from '../../components/layout.ts';
import { listRow } from '../../components/list.ts';
import { panel, panelBorder } from '../../components/panel.ts';
import { scrollIndicators } from '../../components/scroll-indicators.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import { createPage, type Page, visibleLines } from '../../text/page.ts';
import type { ScreenView } from '../screen.ts';
import type { ListView, TypesState, TypeView } from './types-state.ts';

/** Renders the kit types screen, which shows either a list of types or one declaration. */
export const typesView: ScreenView<TypesState> = {
  header: ({ exercise }) => [
    [span(t('Types'), 'title'), span(`  ${t('in course/kit')}`, 'muted')],
    [span(exercise, 'muted')],
  ],
  body: (state, context) =>
    state.view.kind === 'list'
      ? drawList(state, state.view, context)
      : drawType(state.view, context),
};

/**
 * Returns the types in a list. A search ranks an exact match first, followed by the names that were
 * already listed.
 */
export function listedTypes(
  { exercise }: TypesState,
  view: ListView,
  context: ScreenContext,
): KitType[] {
  const kit = context.kitTypes();
  const related = view.usedBy === null ? context.kitImports(exercise) : kit.get(view.usedBy)!.uses;
  const names = view.query.trim() === '' ? related : searchKit(kit, view.query);
  const rank = (name: string) => (name === view.query ? 0 : related.includes(name) ? 1 : 2);
  return names.toSorted((a, b) => rank(a) - rank(b)).flatMap((name) => kit.get(name) ?? []);
}

/** Returns the height of the list below the query line. */
export function listRows({ size }: ScreenContext): number {
  return bodyRows(size) - panelBorder.rows - 1;
}

export function typePage({ name }: TypeView, { size, kitTypes }: ScreenContext): Page {
  const lines = renderDeclaration(kitTypes().get(name)!, size.columns - panelBorder.columns);
  return createPage([lines], bodyRows(size) - panelBorder.rows);
}

function drawList(state: TypesState, view: ListView, context: ScreenContext): Line[] {
  const { size, screenReader } = context;
  const types = listedTypes(state, view, context);
  const rows = listRows(context);
  const width = size.columns - panelBorder.columns;
  const top = view.selected - (view.selected % rows);
  const lines = renderTypeSummaries(types.slice(top, top + rows), width - 2).map((row, index) =>
    pickable(listRow(row, top + index === view.selected, width), 'row', top + index, 'enter'),
  );
  return [
    ...fitBlock([queryLine(view)], size.columns, 1),
    ...panel({
      screenReader,
      title: [span(titleOf(view), 'strong')],
      note: [
        span(
          types.length > 0
            ? t('{number} of {total}', { number: view.selected + 1, total: types.length })
            : '',
          'muted',
        ),
      ],
      lines:
        types.length > 0
          ? lines
          : [[span(t('No matches. Type part of a name, or a full field name.'))]],
      width: size.columns,
      height: rows + panelBorder.rows,
      focused: true,
    }),
  ];
}

function queryLine({ query }: ListView): Line {
  const placeholder = query === '' ? t('Type a name or a field to search the whole kit.') : '';
  return [
    span(' › ', 'accent'),
    span(query, 'strong'),
    span('▏', 'accent'),
    span(placeholder, 'muted'),
  ];
}

function titleOf({ usedBy, query }: ListView): string {
  if (query.trim() !== '') return t('Matches in the kit');
  return usedBy === null ? t('Imported by the stub') : t('Types used by {name}', { name: usedBy });
}

function drawType(view: TypeView, context: ScreenContext): Line[] {
  const { size, screenReader } = context;
  const page = typePage(view, context);
  return panel({
    screenReader,
    title: [span(view.name, 'strong')],
    ...scrollIndicators(page, view.top, screenReader),
    lines: visibleLines(page, view.top),
    width: size.columns,
    height: bodyRows(size),
    focused: true,
  });
}
