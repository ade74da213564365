import type { Line } from '../../text/index.ts';
import { msg } from '../../text/messages.ts';
import type { Experiment, TryStep } from '../lesson.ts';

/** The type of a callout, which determines its label and color. */
export type Tone = 'note' | 'warning' | 'history';

export const toneLabels: Readonly<Record<Tone, string>> = {
  note: msg('callout::Note'),
  warning: msg('callout::Warning'),
  history: msg('callout::History'),
};

/** A list item. `done` is set only if the item has a checkbox. */
export interface ListItem {
  readonly blocks: readonly Block[];
  readonly done?: boolean;
}

export type Align = 'left' | 'right' | 'center';

/** A block-level Markdown element, parsed but not yet laid out. */
export type Block =
  | { readonly kind: 'heading'; readonly level: number; readonly text: Line }
  | { readonly kind: 'paragraph'; readonly text: Line }
  | {
      readonly kind: 'list';
      /** The number of the first item, or null for a bulleted list. */
      readonly first: number | null;
      readonly items: readonly ListItem[];
      /** Whether the source has blank lines between items. */
      readonly loose?: boolean;
    }
  | {
      readonly kind: 'table';
      readonly header: readonly Line[];
      readonly rows: readonly (readonly Line[])[];
      readonly align: readonly Align[];
    }
  | { readonly kind: 'code'; readonly language: string; readonly text: string }
  | { readonly kind: 'diagram'; readonly alt: string; readonly text: string }
  | { readonly kind: 'callout'; readonly tone: Tone; readonly blocks: readonly Block[] }
  | { readonly kind: 'quote'; readonly blocks: readonly Block[] }
  | { readonly kind: 'quiz'; readonly text: string }
  | {
      readonly kind: 'simulation';
      readonly id: string;
      readonly title: string;
      readonly experiment?: Experiment | undefined;
    }
  | { readonly kind: 'try'; readonly steps: readonly TryStep[] }
  | { readonly kind: 'rule' };
