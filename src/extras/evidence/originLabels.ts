/** Where a reference value comes from, as the page and the command print it. */
export const originLabels = {
  printed: 'Published value',
  'closed form': 'Closed form',
  recorded: 'Recorded system',
  'own simulation': 'Cross-check simulation',
  'order only': 'Published ranking',
  fitted: 'Fitted',
};
