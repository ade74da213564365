// Tests type checking, completion and key bindings in the editor.
import { expect, it } from 'vitest';
import { nightly } from '../../support/nightly.ts';
import { describeInBrowsers } from './in-browsers.ts';
import { pollOptions, type Visitor, warmUpSolution } from './visitor.ts';

async function pressKeys({ tab }: Visitor, ...keys: string[]): Promise<void> {
  for (const key of keys) await tab.press(key);
}

describeInBrowsers((context) => {
  async function open(path: string, brokenFile?: string): Promise<Visitor> {
    context.enableTypeChecker();
    if (brokenFile) context.host.replacements.set(brokenFile, '<p>Gone');
    const visitor = await context.visit(path, 'workbench.html');
    await visitor.openWarmUp();
    return visitor;
  }

  it('a type error is underlined alongside the test failure, explained on hover, and shown in the verdict', async () => {
    const visitor = await open('slip');
    await visitor.waitFor('Type checking is on');
    const loaded = [...context.host.loaded.keys()].map((name) =>
      name.replace(/^assets\/\w+\//, ''),
    );
    expect(loaded.join()).toMatch(/suites\/start\/warm-up.*,types\.js/);
    await visitor.writeBeforeReturn('nodes[0].pod.x;');
    await visitor.expectText('.cm-typeError').toBe('pod');
    const underline =
      "getComputedStyle(document.querySelector('.cm-typeError')).textDecorationStyle";
    await expect.poll(() => visitor.tab.evaluate(underline)).toBe('wavy');
    await visitor.expectText('.cm-lintRange-error').toContain('nodes[0].pod.x;');
    await visitor.waitFor(/Type error\s+Line \d+/);
    await expectTooltip(visitor, '.cm-typeError', 'pod').toContain("Did you mean 'pods'?");
    await visitor.tab.moveMouse(1, 1);
    await visitor.expectText('.cm-tooltip').toBe('');
    await expectTooltip(visitor, '.cm-line span', 'chooseNode').toContain('chooseNode');
    await visitor.expectText('.cm-description').toMatch(/^function chooseNode.*Picks the node/);
    expect(await visitor.listA11yViolations()).toEqual([]);
  });

  it('a language trap is explained in the verdict', async () => {
    const visitor = await context.visit('trap', 'workbench.html');
    await visitor.openWarmUp();
    await visitor.writeBeforeReturn('nodes[-1].name;');
    await visitor.waitFor("A negative index doesn't count from the end");
    await visitor.expectText('.failure a[href$="course/typescript/"]').toContain('TypeScript');
    expect(await visitor.listA11yViolations()).toEqual([]);
  });

  it('completion consumes only its own keys, and no shortcut swallows a symbol', async () => {
    const visitor = await open('keys');
    const completionLabels = '.cm-completionLabel';
    await visitor.waitFor('Type checking is on');
    await visitor.typeBeforeReturn('nodes[0].');
    await visitor.expectText(completionLabels).toBe('namepodsready');
    await pressKeys(visitor, 'r', 'Tab', ...';nodes[0].po');
    await visitor.expectText(completionLabels).toBe('pods');
    await pressKeys(visitor, 'Enter', ...';nodes[0].');
    await visitor.expectText(completionLabels).toBe('namepodsready');
    await pressKeys(visitor, 'ArrowDown', 'Enter', ...';nodes[0].');
    await visitor.expectText(completionLabels).toBe('namepodsready');
    await visitor.expectText('.cm-line').toMatch(/\.ready;nodes\[0\]\.po +;nodes\[0\]\.name;/);

    const isInEditor = () => visitor.tab.evaluate("document.activeElement.matches('.cm-content')");
    await pressKeys(visitor, 'Escape');
    await visitor.expectText(completionLabels).toBe('');
    expect(await isInEditor()).toBe(true);
    expect(await visitor.tab.evaluate(listSwallowedSymbols)).toEqual([]);
    await pressKeys(visitor, 'Escape');
    await expect.poll(isInEditor).toBe(false);
  });

  for (const [part, file] of [
    ['program', 'types.js'],
    ['declarations', 'declarations.json'],
  ] as const)
    it(`a file passes even if the type checker's ${part} can't be loaded`, nightly, async () => {
      const visitor = await open(part, file);
      await visitor.waitFor('Type checking is off');
      await visitor.writeBeforeReturn(warmUpSolution);
      await visitor.waitFor('100 of 100');
    });
});

/** Hovers again until a tooltip opens, because the text can move after it has been located. */
function expectTooltip(visitor: Visitor, selector: string, text: string) {
  const hover = async () => {
    const tooltip = await visitor.tab.evaluate(
      "document.querySelector('.cm-tooltip')?.textContent",
    );
    if (tooltip) return tooltip;
    await visitor.tab.moveMouse(1, 1);
    await visitor.tab.moveMouse(...(await locate(visitor, selector, text)));
    return '';
  };
  return expect.poll(hover, { ...pollOptions, interval: 3000 });
}

function locate({ tab }: Visitor, selector: string, text: string): Promise<[number, number]> {
  return tab.evaluate(`(() => {
    const box = [...document.querySelectorAll('${selector}')].find((each) => each.textContent === '${text}').getBoundingClientRect();
    return [box.x + box.width / 2, box.y + box.height / 2];
  })()`) as Promise<[number, number]>;
}

/**
 * A page expression that lists the symbols swallowed by a shortcut. It tries each symbol on every
 * letter and digit key, with the modifiers that Windows reports for AltGr and macOS for Option.
 */
const listSwallowedSymbols = `[...'[]{}\\\\|@~\`#$^<>/€ł'].filter((key) =>
  Array.from({ length: 43 }, (_, index) => 48 + index).some((keyCode) =>
    [true, false].some((ctrlKey) => {
      const event = new KeyboardEvent('keydown', { key, keyCode, ctrlKey, altKey: true, bubbles: true, cancelable: true });
      return !document.activeElement.dispatchEvent(event);
    })))`;
