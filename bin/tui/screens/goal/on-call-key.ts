import { msg } from '../../../../text/messages.ts';
import type { KeyBinding } from '../../input/key-binding.ts';
import { createGoalState, findOfferedOutage } from './goal-state.ts';

/** Binds `o` to open an outage. */
export function onCallKey<State>(): KeyBinding<State, object> {
  return {
    keys: ['o'],
    description: msg('Go on call: open an outage to fix with kubectl'),
    footer: { rank: 1, label: msg('key::on call') },
    press: (state, context) => {
      const outage = findOfferedOutage(context);
      return { state, navigation: outage && { to: 'screen', screen: createGoalState(outage) } };
    },
  };
}
