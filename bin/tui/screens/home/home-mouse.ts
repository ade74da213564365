import type { Mouse } from '../screen.ts';
import { homeList } from './home-list.ts';
import { entryStanding } from './home-sections.ts';
import type { HomeState } from './home-state.ts';
import { actAtHome } from './home-ways.ts';
import { partNames } from './parts.ts';

/** A click selects a row of the list, or what is next in a part of the map. */
export const homeMouse: Mouse<HomeState> = {
  picks: {
    row: (state, world, name) => {
      const { items } = homeList(state, world);
      const { item } = items.find(({ item }) => `${item.kind} ${item.id}` === name)!;
      return actAtHome(state, world, { type: 'select', item });
    },
    part: (state, world, part) => {
      const own = homeList(state, world).items.filter(({ component }) => component === part);
      const next = own.find(({ item }) => entryStanding(item, world) !== 'done') ?? own[0];
      if (!next)
        return {
          state,
          says: `Nothing from ${partNames[part]} in this list. Press a to show all.`,
        };
      return actAtHome(state, world, { type: 'select', item: next.item });
    },
  },
};
