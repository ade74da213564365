import { apiResources } from 'course/kit';
import { expect, it } from 'vitest';
import { isInScope } from './scopes.ts';

it('matches claims by their VolumeAttributesClass', () => {
  const matchExpressions = [
    { scopeName: 'VolumeAttributesClass', operator: 'In', values: ['gold'] },
  ];
  const matches = (volumeAttributesClassName?: string) =>
    isInScope({ scopeSelector: { matchExpressions } }, apiResources.persistentvolumeclaims, {
      spec: { volumeAttributesClassName },
    });
  expect(['gold', 'silver', undefined].map(matches)).toEqual([true, false, false]);
});
