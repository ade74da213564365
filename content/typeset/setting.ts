import type { Line, PageStyle } from '../../text/index.ts';
import type { Wording } from '../wording.ts';
import { printedSigns, screenSigns } from './signs.ts';

/** What typesetting depends on beside the text. */
export interface Setting {
  readonly width: number;
  /** Columns for a command, where it can be wider than the text. */
  readonly commandWidth?: number;
  /** Colors code; null while the highlighter is not loaded, or when it does not know the language. */
  readonly highlight?: ((code: string, language: string) => readonly Line[] | null) | null;
  /** Code inside a sentence keeps its backticks, where no color tells it. */
  readonly ticks?: boolean;
  /** For people who listen: sentences in the place of drawings. */
  readonly spoken?: boolean;
  /** For pagers and pipes, where text is copied and nothing can be clicked: links show their addresses, and code keeps its lines. */
  readonly printed?: boolean;
  /** The command that takes a second terminal to the workspace. */
  readonly cd?: () => string;
  /** Set where the reader has no shell for the course's commands. */
  readonly noShell?: string;
  /** Set for a translated text. */
  readonly wording?: Wording | undefined;
}

/** The setting of a text that is printed. */
export function printedSetting({ width, color }: PageStyle, wording?: Wording): Setting {
  return { width, ticks: !color, printed: true, wording };
}

/** The signs that a text is drawn with. */
export function signsOf({ printed }: Setting) {
  return printed ? printedSigns : screenSigns;
}

/** The same setting inside of something that takes columns for itself. */
export function narrowSetting(setting: Setting, columns: number): Setting {
  return { ...setting, width: Math.max(8, setting.width - columns) };
}
