import { expect, it } from 'vitest';
import { installMarkup, listInstallNotes } from './install-markup.ts';

it('tells Mac and Windows visitors what they need before the first command', () => {
  const [introduction] = installMarkup((path) => path, 'assets').text.split('mkdir my-course');
  expect(introduction).toMatch(/On a Mac.*real Mac/);
  expect(introduction).toMatch(/On Windows.*wsl --install.*Node inside Ubuntu/);
});

it('only says to clone the repository if it can link to it', () => {
  const getText = (url: string) =>
    listInstallNotes(url)
      .map(({ text }) => text)
      .join();
  expect(getText('https://example.com/course')).toMatch(
    /clone <a href="https:..example.com.course".*dev container/,
  );
  expect(getText('')).not.toContain('clone');
});
