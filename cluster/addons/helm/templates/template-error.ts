import { HelmError } from '../helm-error.ts';

/** Where something stands in a chart. */
export interface Place {
  /** `shop/templates/service.yaml` */
  readonly file: string;
  readonly line: number;
}

/** A template that cannot be read or filled. The message begins with its place. */
export class TemplateError extends HelmError {
  override readonly name = 'TemplateError';

  constructor({ file, line }: Place, problem: string) {
    super(
      `${file}, line ${line}: ${problem}.`,
      'Fix that line. To see which template features are supported: npx course read addons/packages',
    );
  }
}
