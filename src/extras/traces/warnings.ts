import { asLabel } from './values.ts';

const MAX_LISTED = 50;

/** Collects warnings, keeping the list short however damaged the input is. */
export class Warnings {
  private readonly messages = new Set<string>();
  private readonly counts = new Map<string, number>();
  private omitted = 0;

  add(message: string): void {
    if (this.messages.size < MAX_LISTED) this.messages.add(asLabel(message, 600));
    else this.omitted += 1;
  }

  /** Reported once, as "label: total". */
  count(label: string, amount = 1): void {
    if (amount > 0) this.counts.set(label, (this.counts.get(label) ?? 0) + amount);
  }

  list(): string[] {
    const list = [...this.messages];
    if (this.omitted > 0) list.push(`Further warnings not listed: ${this.omitted}.`);
    for (const [label, count] of this.counts) list.push(`${label}: ${count}.`);
    return list;
  }
}
