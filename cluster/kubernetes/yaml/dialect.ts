import type { DocumentOptions, SchemaOptions, Tags } from 'yaml';

/** As Go's programs read YAML: `yes` is true and 0644 is a number, but 12:30 and 2026-12-21 are texts. */
export const dialect: DocumentOptions & SchemaOptions = {
  version: '1.1',
  customTags: (tags: Tags) =>
    tags.filter(
      (tag) =>
        typeof tag === 'string' ||
        (!tag.tag.endsWith(':timestamp') && !('format' in tag && tag.format === 'TIME')),
    ),
};
