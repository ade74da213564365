import { HelmError } from '../helm-error.ts';

/** A position in one of a chart's files. */
export interface SourcePosition {
  /** For example, `shop/templates/service.yaml`. */
  readonly file: string;
  readonly line: number;
}

/** An error in parsing or rendering a template. The message starts with the file and line. */
export class TemplateError extends HelmError {
  override readonly name = 'TemplateError';

  constructor({ file, line }: SourcePosition, problem: string) {
    super(
      `${file}, line ${line}: ${problem}.`,
      'Fix that line. To see which template features are supported: npx course read addons/packages',
    );
  }
}
