import { msg, t } from '../../../text/messages.ts';
import type { Navigation, Outcome } from '../session/outcome.ts';
import type { ScreenContext } from '../session/screen-context.ts';
import { appKeys, languageKey } from './app-keys.ts';
import type { Keymap } from './key-binding.ts';

/**
 * The keymap for a yes-or-no question. Screens reuse letters, so every key that stops or deletes
 * something asks first. `dismiss` removes the question from the state after either answer. A
 * question with a screen of its own passes `onDecline` to leave it.
 */
export function confirmKeymap<State>(
  accept: (state: State, context: ScreenContext) => Outcome<State>,
  dismiss: (state: State) => State,
  onDecline?: Navigation,
): Keymap<State, object> {
  return {
    title: msg('Confirmation'),
    ignoresUnboundKeys: true,
    keys: [
      {
        keys: ['y', 'enter'],
        description: msg('Yes'),
        footer: { rank: 1, label: msg('key::yes') },
        press: (state, context) => {
          const outcome = accept(state, context);
          return { ...outcome, state: dismiss(outcome.state) };
        },
      },
      {
        keys: ['esc', 'n'],
        description: msg('No'),
        footer: { rank: 1, label: msg('key::no') },
        press: (state) => ({
          state: dismiss(state),
          navigation: onDecline,
          message: t('Nothing was changed.'),
        }),
      },
      languageKey,
      ...appKeys,
    ],
  };
}
