import type { DocumentOptions, SchemaOptions, Tags } from 'yaml';

/**
 * Parser options that match Go's YAML library: `yes` is true and 0644 is a number, but 12:30 and
 * 2026-12-21 are strings.
 */
export const goYamlOptions: DocumentOptions & SchemaOptions = {
  version: '1.1',
  customTags: (tags: Tags) =>
    tags.filter(
      (tag) =>
        typeof tag === 'string' ||
        (!tag.tag.endsWith(':timestamp') && !('format' in tag && tag.format === 'TIME')),
    ),
};
