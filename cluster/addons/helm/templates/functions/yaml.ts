import { createHash } from 'node:crypto';
import { formatYaml } from '../../yaml/yaml.ts';
import { formatTemplateValue, type TemplateFunction } from '../values.ts';

/** Template functions that serialize or hash a value. */
export const yamlFunctions: Readonly<Record<string, TemplateFunction>> = {
  sha256sum: (value) => createHash('sha256').update(formatTemplateValue(value)).digest('hex'),
  toJson: (value) => JSON.stringify(value ?? null),
  toYaml: (value) => formatYaml(value),
};
