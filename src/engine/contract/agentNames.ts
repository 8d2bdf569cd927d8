/**
 * Whether a name is only a number, as "Agent 7" is. The agents of a drawn graph have such names too, where the number
 * need not be the index, and a graph stores nothing but the name.
 */
export const hasDefaultForm = (name: string): boolean => /^Agent \d+$/.test(name);

/** Modules refer to agents by index, as in "agent 3". This substitutes their names. Apply it only once to a text. */
export function withAgentNames(text: string, names: readonly string[] | null | undefined): string {
  if (!names) return text;
  return text.replace(/\b(agent) (\d+)\b/gi, (match, word: string, index: string) => {
    const name = names.at(Number(index)) ?? match;
    // A name that is only a number, such as "7" or "Agent 7", keeps the text's own word "agent".
    const number = /^(?:Agent )?(\d+)$/.exec(name)?.[1];
    return number === undefined ? name : `${word} ${number}`;
  });
}
