/** A property's status during a run: when and how often it was checked, and its first violation. */

import { asSerializable, fromSerializable, type Serializable } from '#base/serializable.ts';
import type { Property, Violation } from '#analysis/checker/report/violation.ts';
import { englishViolation, type ViolationMessage } from '#protocol/violation-messages.ts';

export interface PropertyStatus {
  /** Virtual time of the first check, in µs. */
  readonly since: number;
  readonly checks: number;
  /** The first violation, if any. */
  readonly violation: Violation | undefined;
}

/** Tracks the status of each property in one run. */
export class PropertyTracker {
  readonly #standings = new Map<
    Property,
    { since: number; checks: number; violation: Violation | undefined }
  >();
  readonly #fresh: Violation[] = [];
  #isClean = true;

  /** Records a check of a property. */
  checked(property: Property, at: number): void {
    const known = this.#standings.get(property);
    if (known === undefined)
      this.#standings.set(property, { since: at, checks: 1, violation: undefined });
    else known.checks++;
  }

  violated(found: Omit<Violation, 'detail'> & { readonly message: ViolationMessage }): void {
    this.checked(found.property, found.at);
    const standing = this.#standings.get(found.property);
    if (standing === undefined || standing.violation !== undefined) return;
    const violation = { ...found, detail: englishViolation(found.message) };
    standing.violation = violation;
    this.#isClean = false;
    this.#fresh.push(violation);
  }

  standing(property: Property): PropertyStatus | undefined {
    return this.#standings.get(property);
  }

  /** The first violation of each property, in time order. */
  get violations(): readonly Violation[] {
    return [...this.#standings.values()]
      .flatMap(({ violation }) => violation ?? [])
      .sort((a, b) => a.at - b.at);
  }

  get isClean(): boolean {
    return this.#isClean;
  }

  /** Returns the first violations found since the last call. */
  take(): readonly Violation[] {
    return this.#fresh.splice(0);
  }

  /** Returns a copy for a checkpoint, which may be encoded after more checks have been counted. */
  save(): Serializable {
    return asSerializable(
      [...this.#standings].map(([property, standing]) => [property, { ...standing }]),
    );
  }

  /** Loads the result of {@link save}. Ignores anything else. */
  load(saved: Serializable): void {
    if (!Array.isArray(saved)) return;
    // Written by `save` and protected by a CRC.
    const standings = fromSerializable<readonly (readonly [Property, PropertyStatus])[]>(saved);
    for (const [property, standing] of standings) this.#standings.set(property, { ...standing });
    this.#isClean = this.violations.length === 0;
  }
}
