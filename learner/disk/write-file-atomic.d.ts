declare module 'write-file-atomic' {
  interface Options {
    readonly mode?: number;
    /** Left out, a file that exists keeps its owner. */
    readonly chown?: { readonly uid: number; readonly gid: number } | undefined;
  }
  function writeFileAtomic(
    path: string,
    data: string | Uint8Array,
    options?: Options,
  ): Promise<void>;
  namespace writeFileAtomic {
    /** Writes a temporary file beside `path`, flushes it to the disk, renames it. */
    function sync(path: string, data: string | Uint8Array, options?: Options): void;
  }
  export = writeFileAtomic;
}
