/** Reads the elements of a rendered page, and records a verdict for each claim. */

import type { Element } from 'happy-dom';
import type { ClaimKind, Scope } from '../checks.ts';
import type { Evidence } from '../evidence.ts';
import { asEnglish, type ReadLanguage } from './read-text.ts';

export const all = (parent: Element, selector: string): readonly Element[] => [
  ...parent.querySelectorAll(selector),
];

export const has = (parent: Element, selector: string): boolean =>
  parent.querySelector(selector) !== null;

export const numberAt = (element: Element, attribute: string): number =>
  Number(element.getAttribute(attribute));

export const transformNumbers = (element: Element): readonly number[] =>
  element
    .getAttribute('transform')
    ?.match(/-?[\d.]+/g)
    ?.map(Number) ?? [];

export class Reader {
  readonly body: Element;
  readonly language: ReadLanguage;
  readonly scope: Scope;
  readonly run: Evidence;

  constructor(body: Element, language: ReadLanguage, scope: Scope) {
    this.body = body;
    this.language = language;
    this.scope = scope;
    this.run = scope.run;
  }

  /** Returns the text of each matching element that has any, in English. */
  texts(selector: string, parent = this.body): readonly string[] {
    return all(parent, selector).flatMap((each) => this.text(each) || []);
  }

  text(element: Element): string {
    return asEnglish(element.textContent, this.language);
  }

  /** Returns an element's accessible name, in English. */
  label(element: Element): string {
    return asEnglish(element.getAttribute('aria-label') ?? '', this.language);
  }

  /** @param isTrue undefined if the evidence cannot decide */
  claim(kind: ClaimKind, part: string, isTrue: boolean | undefined, shown: unknown): void {
    if (isTrue === undefined) return;
    const field = `rendered ${part} (${this.language})`;
    this.scope.verdicts.add(kind, field, isTrue, shown, this.run.at);
  }
}
