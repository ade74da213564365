import { expect, it } from 'vitest';
import { parseTarget } from './get.ts';

it("accepts an object's name as a second argument or after a slash, like kubectl", () => {
  expect(parseTarget('pods', 'web')).toEqual(['pods', 'web']);
  expect(parseTarget('pod/web', undefined)).toEqual(['pod', 'web']);
  expect(parseTarget('pods,svc', undefined)).toEqual(['pods,svc', undefined]);
});
