/** Vite builds such a module for a worker, and gives its address. Vite's own types need those of a page. */
declare module '*?worker&url' {
  const url: string;
  // oxlint-disable-next-line no-restricted-exports -- as Vite exports it
  export default url;
}
