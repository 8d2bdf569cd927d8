import { distance as editDistance } from 'fastest-levenshtein';

/** The candidate whose id a mistyped or shortened one most likely means, unless none comes close. */
export function findNearest<Candidate extends { id: string }>(
  typed: string,
  candidates: readonly Candidate[],
): Candidate | undefined {
  const text = typed.slice(0, 60).toLowerCase();
  const allowed = Math.max(1, Math.ceil(text.length / 3));
  function distanceTo({ id }: Candidate): number {
    const isPart = text.length >= 4 && (id.includes(text) || text.includes(id));
    return Math.min(editDistance(text, id), isPart ? allowed : Infinity);
  }
  return candidates
    .filter((candidate) => distanceTo(candidate) <= allowed)
    .sort((a, b) => distanceTo(a) - distanceTo(b) || editDistance(text, a.id) - editDistance(text, b.id))
    .at(0);
}
