/** The template variables of one block, with access to those of the enclosing blocks. */
export class Variables {
  readonly #values = new Map<string, unknown>();
  readonly #parent: Variables | undefined;

  constructor(parent?: Variables) {
    this.#parent = parent;
  }

  /** Creates the scope for a nested block. Variables declared there aren't visible outside it. */
  createChild(): Variables {
    return new Variables(this);
  }

  declare(name: string, value: unknown): this {
    this.#values.set(name, value);
    return this;
  }

  /** Updates an existing variable. Returns false if it hasn't been declared. */
  assign(name: string, value: unknown): boolean {
    const owner = this.#findOwner(name);
    owner?.declare(name, value);
    return owner !== undefined;
  }

  has(name: string): boolean {
    return this.#findOwner(name) !== undefined;
  }

  get(name: string): unknown {
    const owner = this.#findOwner(name);
    return owner ? owner.#values.get(name) : undefined;
  }

  #findOwner(name: string): Variables | undefined {
    if (this.#values.has(name)) return this;
    return this.#parent === undefined ? undefined : this.#parent.#findOwner(name);
  }
}
