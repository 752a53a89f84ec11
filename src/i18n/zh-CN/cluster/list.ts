/** `a`, `a 和 b`, `a、b 和 c`. */
export function chineseList(names: readonly string[]): string {
  if (names.length < 2) return names.join('');
  return `${names.slice(0, -1).join('、')} 和 ${names.at(-1) ?? ''}`;
}
