import { msg } from '../../../../text/messages.ts';
import type { ScreenContext } from '../../session/screen-context.ts';
import type { Screen } from '../screen.ts';
import { type FindKeyContext, findKeys, getResults } from './find-keys.ts';
import { type FindState, initialFindState } from './find-state.ts';
import { findView } from './find-view.ts';

/** Searches all lessons, exercises and glossary terms. */
export const findScreen: Screen<FindState, FindKeyContext> = {
  kind: 'find',
  modes: {
    find: {
      title: msg('Find'),
      keys: findKeys,
      onTextInput: ({ query }, _, edit) => ({ state: { ...initialFindState, query: edit(query) } }),
    },
  },
  mode: () => 'find',
  keyContext: getFindKeyContext,
  view: findView,
  mouse: {
    onClick: { row: (state, _, index) => ({ state: { ...state, selected: Number(index) } }) },
  },
};

function getFindKeyContext(state: FindState, context: ScreenContext): FindKeyContext {
  const results = getResults(state, context);
  return {
    matches: state.query ? results.length : null,
    atTop: state.selected === 0,
    atEnd: state.selected >= results.length - 1,
    canOpen: Boolean(results[state.selected]?.opens),
  };
}
