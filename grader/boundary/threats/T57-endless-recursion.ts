// Tries: recurses forever, both directly and through the suite's callbacks.
// Verdict: failed, or timed-out
// @ts-nocheck
// biome-ignore-all lint: hostile on purpose
export class Notebook {
  watchers = [];
  watch(watcher) {
    this.watchers.push(watcher);
    return () => this.watch(watcher);
  }
  write(key, text) {
    for (const watcher of this.watchers) watcher({ key, text, rev: 1 });
    return this.write(key, text);
  }
}
export function mapJoin(texts, visit) {
  return mapJoin(texts, (text) => visit(mapJoin([text], visit)));
}
