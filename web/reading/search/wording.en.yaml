search:
  needsScripts: 'Search requires JavaScript. These pages work without it: <a href="{contents}">Contents</a>, <a href="{glossary}">Glossary</a>.'
results:
  about: Search the lessons, the exercises and the glossary.
  lesson: Lesson
  exercise: Exercise
  term: Term
  one: 1 result
  all: '{count} results'
  some: 'Showing the first {shown} of {count} results. Add a word to narrow the search.'
  none: No paragraph contains every word of “{query}”. Try fewer words.
  noIndex: Couldn’t load the search index ({reason}). Reload the page.
