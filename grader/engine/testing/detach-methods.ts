/**
 * Rewrites a solution so that it calls methods without their `this`: `clock.now()` runs as
 * `const { now } = clock; now()`. Built-in methods and those that the file defines keep it.
 */
export function detachMethods(source: string): string {
  const classes = source.match(/(?<=^(?:export )?class )\w+/gm) ?? [];
  const rewritten = source.replace(
    /(?<!super|\.)(\??)\.(\w+)(?=\(|\?\.\()/g,
    (call, optional: string, name: string) =>
      needsThis.has(name) ? call : `${optional && '?.'}[detach](ownClasses, \`${name}\`)`,
  );
  return `const detach = (${installDetach})();
    const ownClasses = ' ${classes.join(' ')} ';
    ${rewritten}`;
}

/** The informer exercise must call handlers and controllers as methods. */
const needsThis = new Set(['onAdd', 'onUpdate', 'onDelete', 'sync']);

/** This function is added to the solution as source text, so it can't use anything else here. */
function installDetach(): symbol {
  const key = Symbol.for('detach');
  function detach(this: Record<string, () => unknown>, ownClasses: string, name: string) {
    const type = this.constructor.name;
    const isBuiltIn = type === 'Object' ? Symbol.iterator in this : type in globalThis;
    return isBuiltIn || ownClasses.includes(` ${type} `) ? this[name]?.bind(this) : this[name];
  }
  Object.defineProperty(Object.prototype, key, { value: detach, configurable: true });
  return key;
}
