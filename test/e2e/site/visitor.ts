import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import axe from 'axe-core';
import { unzipSync } from 'fflate';
import { expect, vi } from 'vitest';
import type { Browser, Tab } from './browsers/browser.ts';

const patience = { interval: 200, timeout: 90_000 };

/** A learner at one tab of the site, who reads the page, clicks and presses keys. */
export class Visitor {
  #hasLeft = false;

  private constructor(
    readonly tab: Tab,
    private readonly address: string,
  ) {}

  static async open(browser: Browser, address: string): Promise<Visitor> {
    const visitor = new Visitor(await browser.openTab(), address);
    await visitor.reload();
    return visitor;
  }

  /** Opens the first address again. */
  async reload(): Promise<void> {
    // A browser loads nothing if only the part behind # differs.
    if (this.address.includes('#')) await this.tab.goTo('about:blank');
    await this.tab.goTo(this.address);
  }

  async readText(): Promise<string> {
    // The workbench has its screen a second time, for screen readers.
    const seen = `['screen-text', 'news'].reduce(
      (text, id) => text.replace(document.getElementById(id)?.innerText ?? '', ''), document.body?.innerText ?? '')`;
    return String(await this.tab.read(seen)).replace(/\u00a0/g, ' ');
  }

  waitFor(text: string | RegExp): Promise<void> {
    return expect.poll(() => this.readText(), patience).toMatch(text);
  }

  /** Clicks with the mouse on the first visible element that fits the selector and has this text. Waits until there is one. */
  async click(selector: string, text = ''): Promise<void> {
    const find = `(() => {
      const found = [...document.querySelectorAll(${JSON.stringify(selector)})]
        .find((each) => each.textContent.includes(${JSON.stringify(text)}) && each.getClientRects().length && !each.disabled);
      found?.scrollIntoView({ block: 'nearest', behavior: 'instant' });
      const box = found?.getClientRects()[0];
      return box && [box.x + box.width / 2, box.y + box.height / 2];
    })()`;
    const [x, y] = await vi.waitUntil(
      () => this.tab.read(find) as Promise<[number, number]>,
      patience,
    );
    await this.tab.clickAt(x, y);
  }

  /** Clicks on these words in the terminal, in the lowest row that has them. */
  async clickInTerminal(words: string): Promise<void> {
    const find = `(() => {
      const row = [...document.querySelectorAll('.xterm-rows > div')]
        .findLast((each) => each.textContent.replaceAll('\\u00a0', ' ').includes(${JSON.stringify(words)}));
      if (!row) return null;
      const column = row.textContent.replaceAll('\\u00a0', ' ').indexOf(${JSON.stringify(words)}) + ${words.length / 2};
      const first = row.firstChild.getBoundingClientRect();
      return [first.x + (column * first.width) / row.firstChild.textContent.length, first.y + first.height / 2];
    })()`;
    const [x, y] = await vi.waitUntil(
      () => this.tab.read(find) as Promise<[number, number]>,
      patience,
    );
    await this.tab.clickAt(x, y);
  }

  /** What axe finds serious or critical in the page as it is now. */
  async listBarriers(): Promise<string[]> {
    await this.tab.read(`(() => { ${axe.source}; return null })()`);
    const { violations } = (await this.tab.read(
      "axe.run({ resultTypes: ['violations'] })",
    )) as axe.AxeResults;
    return violations
      .filter(({ impact }) => impact === 'serious' || impact === 'critical')
      .flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html.slice(0, 160)}`));
  }

  /** From the first screen to the verdict on the stub. */
  async openWarmUp(): Promise<void> {
    await this.waitFor('Schedule your first Pod');
    await this.waitFor('6 Pods, overloaded');
  }

  /** Types at the start of the warm-up's last statement, and saves. */
  async writeBeforeReturn(code: string): Promise<void> {
    await this.typeBeforeReturn(code);
    await this.tab.press('s', 'Control');
  }

  /** The same, but leaves the saving to the editor. */
  async typeBeforeReturn(code: string): Promise<void> {
    if (await this.tab.read("!document.activeElement.matches('.cm-content')"))
      await this.tab.press('F2');
    await expect
      .poll(() => this.tab.read('document.activeElement.className'))
      .toMatch('cm-content');
    await this.tab.press('End', 'Control');
    for (const key of ['ArrowUp', 'ArrowUp', 'Home', ...code]) await this.tab.press(key);
  }

  async pressDownload(): Promise<void> {
    await this.click('#download');
  }

  async leave(): Promise<void> {
    if (!this.#hasLeft) await this.tab.close();
    this.#hasLeft = true;
  }
}

export function unpack(zip: string, folder: string): void {
  for (const [name, content] of Object.entries(unzipSync(readFileSync(zip)))) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
}
