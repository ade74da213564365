declare module 'write-file-atomic' {
  interface Options {
    readonly mode?: number;
    readonly tmpfileCreated?: (path: string) => void;
    /** True by default. */
    readonly fsync?: boolean;
    /** If omitted, an existing file keeps its owner. */
    readonly chown?: { readonly uid: number; readonly gid: number } | undefined;
  }
  function writeFileAtomic(
    path: string,
    data: string | Uint8Array,
    options?: Options,
  ): Promise<void>;
  namespace writeFileAtomic {
    /** Writes a temporary file next to `path`, flushes it to disk and renames it. */
    function sync(path: string, data: string | Uint8Array, options?: Options): void;
  }
  export = writeFileAtomic;
}
