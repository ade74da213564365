import { expect, it } from 'vitest';
import { parseYamlDocuments } from './yaml.ts';

it.each(['\n', '\r\n', '\r'])('parses values with %j line endings', (lineEnding) => {
  const text = ['# mine', 'replicas: 3', 'image:', '  tag: v2', ''].join(lineEnding);
  expect(parseYamlDocuments('values.yaml', text)).toEqual([{ replicas: 3, image: { tag: 'v2' } }]);
  expect(() => parseYamlDocuments('values.yaml', `${text}a: b: c${lineEnding}`)).toThrow(
    'values.yaml, line 5',
  );
});
