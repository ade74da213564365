import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import axe from 'axe-core';
import { unzipSync } from 'fflate';
import { expect, vi } from 'vitest';
import type { Browser, Tab } from './browsers/browser.ts';

const pollOptions = { interval: 200, timeout: 90_000 };

/** Drives one browser tab as a learner would, by reading the page, clicking and pressing keys. */
export class Visitor {
  #isClosed = false;

  private constructor(
    readonly tab: Tab,
    private readonly address: string,
  ) {}

  static async open(browser: Browser, address: string): Promise<Visitor> {
    const visitor = new Visitor(await browser.openTab(), address);
    await visitor.reload();
    return visitor;
  }

  /** Navigates to the initial URL again. */
  async reload(): Promise<void> {
    // A browser doesn't reload if only the fragment differs.
    if (this.address.includes('#')) await this.tab.goTo('about:blank');
    await this.tab.goTo(this.address);
  }

  async readText(): Promise<string> {
    // Drop the workbench's second copy of the screen, which is for screen readers.
    const visibleText = `['screen-text', 'news'].reduce(
      (text, id) => text.replace(document.getElementById(id)?.innerText ?? '', ''), document.body?.innerText ?? '')`;
    return String(await this.tab.evaluate(visibleText)).replace(/\u00a0/g, ' ');
  }

  waitFor(text: string | RegExp): Promise<void> {
    return expect.poll(() => this.readText(), pollOptions).toMatch(text);
  }

  /**
   * Waits for a visible element that matches the selector and contains the text, then clicks the
   * first one with the mouse.
   */
  async click(selector: string, text = ''): Promise<void> {
    const find = `(() => {
      const found = [...document.querySelectorAll(${JSON.stringify(selector)})]
        .find((each) => each.textContent.includes(${JSON.stringify(text)}) && each.getClientRects().length && !each.disabled);
      found?.scrollIntoView({ block: 'nearest', behavior: 'instant' });
      const box = found?.getClientRects()[0];
      return box && [box.x + box.width / 2, box.y + box.height / 2];
    })()`;
    const [x, y] = await vi.waitUntil(
      () => this.tab.evaluate(find) as Promise<[number, number]>,
      pollOptions,
    );
    await this.tab.clickAt(x, y);
  }

  /** Clicks this text in the last terminal row that contains it. */
  async clickInTerminal(text: string): Promise<void> {
    const find = `(() => {
      const row = [...document.querySelectorAll('.xterm-rows > div')]
        .findLast((each) => each.textContent.replaceAll('\\u00a0', ' ').includes(${JSON.stringify(text)}));
      if (!row) return null;
      const column = row.textContent.replaceAll('\\u00a0', ' ').indexOf(${JSON.stringify(text)}) + ${text.length / 2};
      const first = row.firstChild.getBoundingClientRect();
      return [first.x + (column * first.width) / row.firstChild.textContent.length, first.y + first.height / 2];
    })()`;
    const [x, y] = await vi.waitUntil(
      () => this.tab.evaluate(find) as Promise<[number, number]>,
      pollOptions,
    );
    await this.tab.clickAt(x, y);
  }

  /**
   * Returns the serious and critical accessibility violations that axe finds on the current page.
   */
  async listA11yViolations(): Promise<string[]> {
    await this.tab.evaluate(`(() => { ${axe.source}; return null })()`);
    const { violations } = (await this.tab.evaluate(
      "axe.run({ resultTypes: ['violations'] })",
    )) as axe.AxeResults;
    return violations
      .filter(({ impact }) => impact === 'serious' || impact === 'critical')
      .flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html.slice(0, 160)}`));
  }

  /** Waits for the warm-up to open and show the stub's verdict. */
  async openWarmUp(): Promise<void> {
    await this.waitFor('Schedule your first Pod');
    await this.waitFor('6 Pods, overloaded');
  }

  /** Types at the start of the warm-up's last statement, then saves. */
  async writeBeforeReturn(code: string): Promise<void> {
    await this.typeBeforeReturn(code);
    await this.tab.press('s', 'Control');
  }

  /**
   * Types at the start of the warm-up's last statement, and leaves saving to the editor's autosave.
   */
  async typeBeforeReturn(code: string): Promise<void> {
    if (await this.tab.evaluate("!document.activeElement.matches('.cm-content')"))
      await this.tab.press('F2');
    await expect
      .poll(() => this.tab.evaluate('document.activeElement.className'))
      .toMatch('cm-content');
    await this.tab.press('End', 'Control');
    for (const key of ['ArrowUp', 'ArrowUp', 'Home', ...code]) await this.tab.press(key);
  }

  async clickDownload(): Promise<void> {
    await this.click('#download');
  }

  async close(): Promise<void> {
    if (!this.#isClosed) await this.tab.close();
    this.#isClosed = true;
  }
}

export function unpack(zip: string, folder: string): void {
  for (const [name, content] of Object.entries(unzipSync(readFileSync(zip)))) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
}
