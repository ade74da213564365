declare module 'write-file-atomic' {
  namespace writeFileAtomic {
    interface Options {
      readonly tmpfileCreated?: (path: string) => void;
      /** True by default. */
      readonly fsync?: boolean;
      /** If omitted, an existing file keeps its owner. */
      readonly chown?: { readonly uid: number; readonly gid: number } | undefined;
    }
    /** Writes a temporary file next to `path`, flushes it to disk and renames it. */
    function sync(path: string, data: string, options?: Options): void;
  }
  export = writeFileAtomic;
}
