/**
 * Guards the YAML library: it builds documents recursively, and a stack overflow there can abort
 * the whole process.
 */

import { Lexer, Parser } from 'yaml';

const DEPTH_MAX = 100;

/**
 * Checks the nesting depth with the library's own parser, whose first stage keeps an explicit
 * stack.
 */
export function isYamlTooDeep(text: string): boolean {
  const parser = new Parser();
  for (const lexeme of new Lexer().lex(text)) {
    Array.from(parser.next(lexeme));
    if (parser.stack.length > DEPTH_MAX) return true;
  }
  return false;
}
