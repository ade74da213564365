import type { MouseHandlers } from '../screen.ts';
import { homeList } from './home-list.ts';
import { entryStanding } from './home-sections.ts';
import type { HomeState } from './home-state.ts';
import { actAtHome } from './home-ways.ts';
import { partNames } from './parts.ts';

/** A click selects a row of the list, or what is next in a part of the map. */
export const homeMouse: MouseHandlers<HomeState> = {
  onClick: {
    row: (state, context, name) => {
      const { items } = homeList(state, context);
      const { item } = items.find(({ item }) => `${item.kind} ${item.id}` === name)!;
      return actAtHome(state, context, { type: 'select', item });
    },
    part: (state, context, part) => {
      const own = homeList(state, context).items.filter(({ component }) => component === part);
      const next = own.find(({ item }) => entryStanding(item, context) !== 'done') ?? own[0];
      if (!next)
        return {
          state,
          message: `Nothing from ${partNames[part]} in this list. Press a to show all.`,
        };
      return actAtHome(state, context, { type: 'select', item: next.item });
    },
  },
};
