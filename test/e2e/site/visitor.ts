import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import axe from 'axe-core';
import { unzipSync } from 'fflate';
import { expect, vi } from 'vitest';
import type { Browser, Tab } from './browsers/browser.ts';

export const pollOptions = { interval: 200, timeout: 90_000 };

/** Solves the warm-up when it's typed before the stub's last statement. */
export const warmUpSolution =
  'return nodes.filter(n=>n.ready).sort((a,b)=>a.pods-b.pods)[0]?.name??null;//';

/** Drives one browser tab as a learner would, by reading the page, clicking and pressing keys. */
export class Visitor {
  #isClosed = false;

  private constructor(
    readonly tab: Tab,
    private readonly address: string,
  ) {}

  static async open(browser: Browser, address: string): Promise<Visitor> {
    const visitor = new Visitor(await browser.openTab(), address);
    await visitor.reloadNow();
    return visitor;
  }

  /** Navigates to the initial URL again, once the page has saved the learner's work. */
  async reload(): Promise<void> {
    await this.waitUntilSaved();
    await this.reloadNow();
  }

  /** Like `reload`, but a page with unsaved work opens a `beforeunload` dialog. */
  async reloadNow(): Promise<void> {
    // A browser doesn't reload if only the fragment differs.
    if (this.address.includes('#')) {
      await this.tab.goTo('about:blank');
      // Chromium may never respond to a navigation that interrupts this one.
      const expectBlank = async () =>
        expect(await this.tab.evaluate('location.href')).toBe('about:blank');
      await vi.waitFor(expectBlank, pollOptions);
    }
    await this.tab.goTo(this.address);
  }

  /**
   * Runs a script that leaves the page, such as `history.back()`. The browser may replace the page
   * before it replies, and then reports an error, so the caller has to check where it arrives.
   */
  async leaveWith(script: string): Promise<void> {
    await this.tab.evaluate(`void (${script})`).catch(() => {});
  }

  /** Waits until the page would let the learner leave without a warning about unsaved work. */
  waitUntilSaved(): Promise<void> {
    const canLeave = "dispatchEvent(new Event('beforeunload', { cancelable: true }))";
    return expect.poll(() => this.tab.evaluate(canLeave), pollOptions).toBe(true);
  }

  /** Waits until the scroll position is painted, and the page's intersection observers have seen it. */
  async waitForFrames(): Promise<void> {
    await this.tab.evaluate(
      'new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(resolve))))',
    );
  }

  async readText(): Promise<string> {
    return String(await this.tab.evaluate("document.body?.innerText ?? ''")).replace(
      /\u00a0/g,
      ' ',
    );
  }

  waitFor(text: string | RegExp): Promise<void> {
    return expect.poll(() => this.readText(), pollOptions).toMatch(text);
  }

  /**
   * Waits for a visible element that matches the selector and contains the text, then clicks the
   * first one with the mouse once the page has loaded and the element has stopped moving.
   */
  async click(selector: string, text = ''): Promise<void> {
    const find = `(() => {
      if (document.readyState !== 'complete') return;
      const found = [...document.querySelectorAll(${JSON.stringify(selector)})]
        .find((each) => each.textContent.includes(${JSON.stringify(text)}) && each.getClientRects().length && !each.disabled);
      found?.scrollIntoView({ block: 'nearest', behavior: 'instant' });
      const box = found?.getClientRects()[0];
      return box && [box.x + box.width / 2, box.y + box.height / 2];
    })()`;
    const locate = () => this.tab.evaluate(find) as Promise<[number, number] | undefined>;
    // `waitFor` retries after an error, which a script gets if the page navigates while it runs.
    const [x, y] = await vi.waitFor(async () => {
      const point = await locate();
      await setTimeout(50);
      if (point && String(await locate()) === String(point)) return point;
      throw new Error(`Found no ${selector} with the text "${text}" that stays in place.`);
    }, pollOptions);
    await this.tab.clickAt(x, y);
  }

  /** Polls the combined text of all elements that match the selector. */
  expectText(selector: string, timeout = pollOptions.timeout) {
    const text = `[...document.querySelectorAll(${JSON.stringify(selector)})].map((each) => each.textContent).join('')`;
    return expect.poll(() => this.tab.evaluate(text), { ...pollOptions, timeout });
  }

  /** Replaces the file in the editor, as if with Select All and Paste. */
  async paste(code: string): Promise<void> {
    await this.click('.cm-activeLine');
    await this.tab.press('a', 'Control');
    await this.tab.evaluate(`(() => {
      const event = new ClipboardEvent('paste', { clipboardData: new DataTransfer(), bubbles: true });
      event.clipboardData.setData('text/plain', ${JSON.stringify(code)});
      document.activeElement.dispatchEvent(event);
    })()`);
  }

  /**
   * Returns the serious and critical accessibility violations that axe finds on the current page.
   */
  async listA11yViolations(): Promise<string[]> {
    if (await this.tab.evaluate("!('axe' in window)"))
      await this.tab.evaluate(`(() => { ${axe.source}; return null })()`);
    // The region rule is slow, and its violations are only moderate.
    const options = { resultTypes: ['violations'], rules: { region: { enabled: false } } };
    // Suspend animations, because text that's fading in has too little contrast.
    const { violations } = (await this.tab.evaluate(`(() => {
      const { animate } = Element.prototype;
      Element.prototype.animate = () => {};
      for (const animation of document.getAnimations()) animation.cancel();
      return axe.run(${JSON.stringify(options)}).finally(() => { Element.prototype.animate = animate; });
    })()`)) as axe.AxeResults;
    return violations
      .filter(({ impact }) => impact === 'serious' || impact === 'critical')
      .flatMap(({ id, nodes }) => nodes.map(({ html }) => `${id}: ${html.slice(0, 160)}`));
  }

  /** Waits for the warm-up to open and show the stub's overloaded node. */
  async openWarmUp(): Promise<void> {
    await this.waitFor('Schedule your first Pod');
    await this.expectText('#cluster').toContain('overloaded');
  }

  /** Inserts code at the start of the warm-up's last statement, then saves. */
  async writeBeforeReturn(code: string): Promise<void> {
    await this.insertBeforeReturn(code);
    await this.tab.press('s', 'Control');
  }

  /** Like `writeBeforeReturn`, but leaves saving to the editor's autosave. */
  async insertBeforeReturn(code: string): Promise<void> {
    await this.#moveBeforeReturn();
    await this.insert(code);
  }

  /** Like `insertBeforeReturn`, but presses a key for each character. */
  async typeBeforeReturn(code: string): Promise<void> {
    await this.#moveBeforeReturn();
    for (const key of code) await this.tab.press(key);
  }

  /** Inserts text at the cursor all at once, which is much faster than typing it. */
  async insert(text: string): Promise<void> {
    await this.tab.evaluate(`document.execCommand('insertText', false, ${JSON.stringify(text)})`);
  }

  async #moveBeforeReturn(): Promise<void> {
    if (await this.tab.evaluate("!document.activeElement.matches('.cm-content')"))
      await this.tab.press('F2');
    await expect
      .poll(() => this.tab.evaluate('document.activeElement.className'))
      .toMatch('cm-content');
    await this.tab.press('End', 'Control');
    for (const key of ['ArrowUp', 'ArrowUp', 'Home']) await this.tab.press(key);
  }

  /** Waits until the scene has been computed, then jumps to its end. */
  async skipScene(): Promise<void> {
    // The finale runs a whole cluster first, which can take Firefox minutes on a busy machine.
    await this.expectText('main > :not([hidden]) .scene-controls span', 240_000).toContain('/');
    await this.click('.scene-controls [data-action=end]');
  }

  async clickDownload(): Promise<void> {
    await this.click('nav [data-open-workspace]');
    await this.click('#download');
    await this.tab.press('Escape');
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
