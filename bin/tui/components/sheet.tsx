import { type ReactNode, useContext, useLayoutEffect } from 'react';
import { PaperContext } from './paper.ts';

/** A picture of so many rows; it is shown once everything in it is drawn. */
export function Sheet({ rows, children }: { readonly rows: number; readonly children: ReactNode }) {
  const paper = useContext(PaperContext);
  useLayoutEffect(() => {
    paper.show(rows);
  });
  return <>{children}</>;
}
