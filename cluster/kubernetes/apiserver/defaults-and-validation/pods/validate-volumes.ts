import type { FieldError, Volume } from 'course/kit';
import { checkText, forbiddenValue, repeatedValue, requiredValue } from '#apimachinery';
import { dnsLabel } from '../fields/text-formats.ts';
import { checkVolumePaths } from './validate-volume-paths.ts';

/** What each source of a volume cannot do without. */
const needs: Readonly<Record<string, string>> = {
  configMap: 'name',
  hostPath: 'path',
  persistentVolumeClaim: 'claimName',
  secret: 'secretName',
};

/** What is wrong with a Pod's volumes. Settled by kubernetes pkg/apis/core/validation/validation.go, ValidateVolumes. */
export function checkVolumes(field: string, volumes: readonly Volume[] = []): FieldError[] {
  const names = volumes.map(({ name }) => name);
  return volumes.flatMap(({ name, ...sources }, i) => {
    const at = `${field}[${i}]`;
    const wrong = name ? checkText(`${at}.name`, name, dnsLabel) : [requiredValue(`${at}.name`)];
    const isRepeated = wrong.length === 0 && names.indexOf(name) < i;
    return [
      ...(isRepeated ? [repeatedValue(`${at}.name`, name)] : wrong),
      ...checkSources(at, sources),
      ...checkVolumePaths(at, sources),
    ];
  });
}

function checkSources(field: string, sources: Omit<Volume, 'name'>): FieldError[] {
  const [source, ...others] = Object.entries(sources) as [string, Record<string, unknown>][];
  if (!source) return [requiredValue(field, 'must specify a volume type')];
  const [kind, settings] = source;
  const needed = needs[kind];
  return [
    ...(needed && !settings[needed] ? [requiredValue(`${field}.${kind}.${needed}`)] : []),
    ...others.map(([other]) =>
      forbiddenValue(`${field}.${other}`, 'may not specify more than 1 volume type'),
    ),
  ];
}
