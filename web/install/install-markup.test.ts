import { expect, it } from 'vitest';
import { installMarkup } from './install-markup.ts';

it('tells Mac and Windows visitors what they need before the first command', () => {
  const [introduction] = installMarkup((path) => path, 'assets').text.split('mkdir my-course');
  expect(introduction).toMatch(/On a Mac.*dev container.*real Mac/);
  expect(introduction).toMatch(/On Windows.*wsl --install/);
});
