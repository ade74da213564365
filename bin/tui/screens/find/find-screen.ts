import type { ScreenContext } from '../../session/world.ts';
import type { Screen } from '../screen.ts';
import { type FindFacts, findKeys, resultsOf } from './find-keys.ts';
import { findPicture } from './find-picture.ts';
import { type FindState, openedFind } from './find-state.ts';

/** A search over everything the course has. */
export const findScreen: Screen<FindState, FindFacts> = {
  kind: 'find',
  modes: {
    find: {
      title: 'Find',
      keys: findKeys,
      onTextInput: ({ query }, _, change) => ({ state: { ...openedFind, query: change(query) } }),
    },
  },
  mode: () => 'find',
  keyContext: findFacts,
  view: findPicture,
  mouse: { onClick: { row: (state, _, at) => ({ state: { ...state, selected: Number(at) } }) } },
};

function findFacts(state: FindState, context: ScreenContext): FindFacts {
  const results = resultsOf(state, context);
  return {
    matches: state.query ? results.length : null,
    atTop: state.selected === 0,
    atEnd: state.selected >= results.length - 1,
    opens: Boolean(results[state.selected]?.opens),
  };
}
