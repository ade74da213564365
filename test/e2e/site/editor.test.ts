// The editor's types and keys.
import { expect, it } from 'vitest';
import { nightly } from '../../support/nightly.ts';
import { inBrowsers } from './in-browsers.ts';
import type { Visitor } from './visitor.ts';

const answer =
  'return nodes.filter(n => n.ready).sort((a, b) => a.pods - b.pods)[0]?.name ?? null; //';

function expectText({ tab }: Visitor, selector: string) {
  const text = `[...document.querySelectorAll('${selector}')].map((each) => each.textContent).join('')`;
  return expect.poll(() => tab.read(text), { timeout: 60_000 });
}

async function type({ tab }: Visitor, ...keys: string[]): Promise<void> {
  for (const key of keys) await tab.press(key);
}

inBrowsers((stage) => {
  async function open(path: string): Promise<Visitor> {
    const visitor = await stage.visit(path, 'workbench.html');
    await visitor.openWarmUp();
    return visitor;
  }

  it('a slip is underlined beside the failure, explained, and told in the verdict', async () => {
    const visitor = await open('slip');
    await visitor.waitFor('Type checking is on');
    const loaded = [...stage.host.loaded.keys()].map((name) => name.replace(/^assets\/\w+\//, ''));
    expect(loaded.join()).toMatch(/suites\/start\/warm-up.*,types\.js/);
    await visitor.writeBeforeReturn('nodes[0].pod.x;');
    await expectText(visitor, '.cm-typeError').toBe('pod');
    await expectText(visitor, '.cm-lintRange-error').toContain('nodes[0].pod.x;');
    await visitor.waitFor(/Type error on line \d+/);
    await visitor.tab.point(...(await locate(visitor, '.cm-typeError', 'pod')));
    await expectText(visitor, '.cm-tooltip').toContain("Did you mean 'pods'?");
    await visitor.tab.point(1, 1);
    await expectText(visitor, '.cm-tooltip').toBe('');
    await visitor.tab.point(...(await locate(visitor, '.cm-line span', 'chooseNode')));
    await expectText(visitor, '.cm-description').toMatch(/^function chooseNode.*Picks the node/);
    expect(await visitor.listBarriers()).toEqual([]);
  });

  it('completion takes only the keys that are meant for it, and no key takes a sign', async () => {
    const visitor = await open('keys');
    const list = '.cm-completionLabel';
    await visitor.waitFor('Type checking is on');
    await visitor.typeBeforeReturn('nodes[0].');
    await expectText(visitor, list).toBe('namepodsready');
    await type(visitor, 'r', 'Tab', ...';nodes[0].po');
    await expectText(visitor, list).toBe('pods');
    await type(visitor, 'Enter', ...';nodes[0].');
    await expectText(visitor, list).toBe('namepodsready');
    await type(visitor, 'ArrowDown', 'Enter', ...';nodes[0].');
    await expectText(visitor, list).toBe('namepodsready');
    await expectText(visitor, '.cm-line').toMatch(/\.ready;nodes\[0\]\.po +;nodes\[0\]\.name;/);

    const isInEditor = () => visitor.tab.read("document.activeElement.matches('.cm-content')");
    await type(visitor, 'Escape');
    await expectText(visitor, list).toBe('');
    expect(await isInEditor()).toBe(true);
    expect(await visitor.tab.read(listSwallowedSigns)).toEqual([]);
    await type(visitor, 'Escape');
    await expect.poll(isInEditor).toBe(false);
  });

  for (const [file, start] of [
    ['program', '"use strict";(()=>{'],
    ['declarations', '{"/library/'],
  ] as const)
    it(`a file passes although the types' ${file} cannot be read`, nightly, async () => {
      const isOfTypes = (text: string) => text.startsWith(start) && text.includes('/library');
      stage.host.edit = (content) => (isOfTypes(`${content}`) ? '<p>Gone' : content);
      const visitor = await open(file);
      await visitor.waitFor('Type checking is off');
      await visitor.writeBeforeReturn(answer);
      await visitor.waitFor('100 of 100');
    });
});

function locate({ tab }: Visitor, selector: string, text: string): Promise<[number, number]> {
  return tab.read(`(() => {
    const box = [...document.querySelectorAll('${selector}')].find((each) => each.textContent === '${text}').getBoundingClientRect();
    return [box.x + box.width / 2, box.y + box.height / 2];
  })()`) as Promise<[number, number]>;
}

/** Each sign, from each letter's and digit's key, as Windows tells AltGr and as a Mac tells Option. */
const listSwallowedSigns = `[...'[]{}\\\\|@~\`#$^<>/€ł'].filter((key) =>
  Array.from({ length: 43 }, (_, index) => 48 + index).some((keyCode) =>
    [true, false].some((ctrlKey) => {
      const event = new KeyboardEvent('keydown', { key, keyCode, ctrlKey, altKey: true, bubbles: true, cancelable: true });
      return !document.activeElement.dispatchEvent(event);
    })))`;
