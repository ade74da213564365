// The site in another language than English.
import { expect, it } from 'vitest';
import { describeInBrowsers } from './in-browsers.ts';
import type { Visitor } from './visitor.ts';

const lesson = 'lessons/etcd/revisions/';

describeInBrowsers((stage) => {
  const inChromium = it.runIf(stage.name === 'Chromium');

  async function arrive(path: string, languages: string, address: string): Promise<Visitor> {
    const visitor = await stage.visit(path, 'THIRD-PARTY-LICENSES.txt');
    await visitor.tab.speak!(languages);
    await visitor.tab.goTo(stage.host.addressOf(path) + address);
    return visitor;
  }

  const expectAddress = ({ tab }: Visitor, path: string, address: string) =>
    expect.poll(() => tab.read('location.href')).toBe(stage.host.addressOf(path) + address);

  inChromium(
    "the browser's language leads to the same place, until the link changes it",
    async () => {
      const place = `${lesson}#compaction`;
      const visitor = await arrive('follows', 'fr,zh-CN,en', place);
      await visitor.waitFor('共 4 题，答对 0 题');
      await expectAddress(visitor, 'follows', `zh-CN/${place}`);
      expect(await visitor.listBarriers()).toEqual([]);
      await visitor.click('a', 'English');
      await visitor.waitFor('0 of 4 correct');
      await expectAddress(visitor, 'follows', place);
      await visitor.click('a', 'Search');
      await visitor.waitFor('Search the lessons');
      await visitor.tab.goTo(`${stage.host.addressOf('follows')}zh-CN/search/?q=修订版本`);
      await visitor.waitFor('条结果');
      expect(await visitor.tab.read("document.querySelector('mark').textContent")).toBe('修订版本');
    },
  );

  inChromium("the browser's language is not kept as a choice", async () => {
    const visitor = await arrive('detects', 'zh-CN', lesson);
    await visitor.waitFor('答对 0 题');
    await visitor.tab.speak!('en');
    await visitor.tab.goTo(stage.host.addressOf('detects') + lesson);
    await visitor.waitFor('0 of 4 correct');
  });

  inChromium("the search marks an exercise's title as English", async () => {
    const visitor = await stage.visit('titles', 'zh-CN/search/?q=mvcc-store');
    await visitor.waitFor('条结果');
    const link = `document.querySelector('.results a[href$="etcd/mvcc-store"]')`;
    expect(await visitor.tab.read(`[${link}.lang, ${link}.nextSibling.lang].join()`)).toBe(
      'en,zh-CN',
    );
  });

  inChromium('Traditional Chinese stays English, and the link needs no script', async () => {
    const visitor = await arrive('stays', 'zh-TW,zh,en', '');
    await visitor.waitFor('6 replicas');
    await visitor.tab.forbidScripts!();
    await visitor.click('a', '简体中文');
    await visitor.waitFor('亲手写一遍');
  });

  it('both languages have one progress and one workspace', async () => {
    const visitor = await stage.visit('shared', `zh-CN/${lesson}`);
    await visitor.waitFor('答对 0 题');
    await visitor.click('[data-question=three-revisions] .right summary');
    await visitor.click('a', 'English');
    await visitor.waitFor('1 of 4 correct');
    await visitor.click('a', 'Workbench');
    await visitor.openWarmUp();
    await visitor.writeBeforeReturn('/* mine */');
    await visitor.waitFor('Saved');
    await visitor.click('a', '简体中文');
    await visitor.waitFor(/由模型译自英文.*\/\* mine \*\//s);
    await expectAddress(visitor, 'shared', 'zh-CN/workbench.html#start/warm-up');
    expect(await visitor.listBarriers()).toEqual([]);
    await visitor.click('a', '目录');
    await visitor.waitFor('6 个副本');
    expect(await visitor.listBarriers()).toEqual([]);
  });
});
