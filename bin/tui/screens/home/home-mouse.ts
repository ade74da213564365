import { t } from '../../../../text/messages.ts';
import type { MouseHandlers } from '../screen.ts';
import { applyHomeAction } from './home-actions.ts';
import { homeList } from './home-list.ts';
import { entryStatus } from './home-sections.ts';
import type { HomeState } from './home-state.ts';
import { componentName } from './map-components.ts';

/** Clicking a row selects it. Clicking a component on the map selects its next unfinished item. */
export const homeMouse: MouseHandlers<HomeState> = {
  onClick: {
    row: (state, context, name) => {
      const { items } = homeList(state, context);
      const { item } = items.find(({ item }) => `${item.kind} ${item.id}` === name)!;
      return applyHomeAction(state, context, { type: 'select', item });
    },
    part: (state, context, componentId) => {
      const componentItems = homeList(state, context).items.filter(
        ({ component }) => component === componentId,
      );
      const next =
        componentItems.find(({ item }) => entryStatus(item, context) !== 'done') ??
        componentItems[0];
      if (!next)
        return {
          state,
          message: t('Nothing from {component} in this list. Press a to show all.', {
            component: componentName(componentId),
          }),
        };
      return applyHomeAction(state, context, { type: 'select', item: next.item });
    },
  },
};
