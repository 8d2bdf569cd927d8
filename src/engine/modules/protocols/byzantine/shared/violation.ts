import type { Violation } from '../../../../contract/frame.ts';
import type { Host } from '../../../../contract/host.ts';

/** Holds the first violated invariant, which the `check` hook reports after the event. */
export interface ViolationRecord {
  violation: Violation | null;
}

export function recordViolation(record: ViolationRecord, invariant: string, text: string): void {
  record.violation ??= { invariant, text };
}

export function reportViolation({ violation }: ViolationRecord, host: Host): void {
  if (violation !== null) host.violate(violation.invariant, violation.text);
}
