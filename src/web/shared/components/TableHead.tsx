import type { JSX, ReactNode } from 'react';

export function TableHead({ columns }: { readonly columns: readonly ReactNode[] }): JSX.Element {
  return (
    <thead>
      <tr>
        {columns.map((column, at) => (
          <th key={at} scope="col">
            {column}
          </th>
        ))}
      </tr>
    </thead>
  );
}
