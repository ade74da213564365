import { expect, it } from 'vitest';
import { readYaml } from './yaml.ts';

it.each(['\n', '\r\n', '\r'])('values whose lines end with %j are read', (end) => {
  const text = ['# mine', 'replicas: 3', 'image:', '  tag: v2', ''].join(end);
  expect(readYaml('values.yaml', text)).toEqual([{ replicas: 3, image: { tag: 'v2' } }]);
  expect(() => readYaml('values.yaml', `${text}a: b: c${end}`)).toThrow('values.yaml, line 5');
});
