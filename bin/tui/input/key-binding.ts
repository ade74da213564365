import type { Outcome } from '../session/outcome.ts';
import type { ScreenContext } from '../session/screen-context.ts';

/**
 * A key's label in the footer. When space is short, the hint with the highest rank is dropped
 * first.
 */
export interface FooterHint {
  readonly rank: number;
  readonly label: string;
  /** Shown instead of the binding's first key, as in `1-3`. A range can't be clicked. */
  readonly range?: string;
}

/** A sentence that tells the learner why a key is disabled, or false if it's enabled. */
export type DisabledReason = string | false;

/**
 * A key binding on a screen. `KeyContext` holds the values that decide whether it's enabled and how
 * it's labeled. Mark its texts with `msg`: they're translated when they're displayed.
 */
export interface KeyBinding<State, KeyContext> {
  /** The keys that trigger the binding. The footer shows the first one. */
  readonly keys: readonly string[];
  /** Shown in the help. */
  readonly description: string;
  /**
   * If omitted, the binding only appears in the help. Disabled bindings never appear in the footer.
   */
  readonly footer?: FooterHint | ((keyContext: KeyContext) => FooterHint | null);
  /** A binding that the footer shows together with this one, as in `↑↓`. */
  readonly pairedWith?: KeyBinding<State, KeyContext>;
  readonly disabledReason?: (keyContext: KeyContext) => DisabledReason;
  /**
   * Marks a standard movement key. The help lists these last and doesn't explain why one is
   * disabled.
   */
  readonly isMovement?: boolean;
  readonly press: (state: State, context: ScreenContext, key: string) => Outcome<State>;
}

/** A binding that works the same way on every screen. */
export interface SharedKeyBinding {
  readonly keys: readonly string[];
  readonly description: string;
  readonly footer?: FooterHint;
  readonly press: <State>(state: State, context: ScreenContext) => Outcome<State>;
}

/** The bindings of a screen, or of a screen state that captures all keys. */
export interface Keymap<State, KeyContext> {
  /** The heading in the help and the docs. */
  readonly title: string;
  /** In the order they appear in the footer and the help. */
  readonly keys: readonly KeyBinding<State, KeyContext>[];
  /** Handles text input. `edit` appends a character to the current text, or deletes some. */
  readonly onTextInput?: (
    state: State,
    context: ScreenContext,
    edit: (text: string) => string,
  ) => Outcome<State>;
  /** Ignores unbound keys instead of showing a message. */
  readonly ignoresUnboundKeys?: boolean;
}
