search:
  needsScripts: 'Search requires JavaScript. These pages work without it: <a href="{contents}">Contents</a>, <a href="{glossary}">Glossary</a>.'
results:
  about: Search the lessons, the exercises and the glossary.
  lesson: Lesson
  exercise: Exercise
  term: Term
  one: 1 result.
  all: '{count} results.'
  some: 'Showing the first {shown} of {count} results. Add a word to narrow the search.'
  none: No results for “{query}”. Try other words.
  corrected: Searched for “{query}” instead.
  partial: Nothing matches every word, so these are the closest matches.
  noIndex: Couldn’t load the search index ({reason}). Reload the page.
