/**
 * A legacy (pre-UTF-8) code page. `languages` lists the non-ASCII letters of each language that
 * uses it.
 */
export interface CodePage {
  /** The name that users and spreadsheet applications know it by. */
  readonly name: string;
  /** The WHATWG label for TextDecoder, or the characters for bytes 128 to 255. */
  readonly decoder: { readonly label: string } | { readonly upperHalf: string };
  readonly languages: readonly string[];
  /** For double-byte code pages, matches the byte pairs of commonly used characters. */
  readonly commonBytePairs?: RegExp;
}

const western = [
  'äöüß', // German
  'àâæçéèêëîïôœùûüÿ', // French
  'áéíñóúüªº', // Spanish
  'àáâãçéêíóôõúü', // Portuguese
  'àèéìíîòóùú', // Italian
  'áéëïíóöúü', // Dutch
  'àçèéíïòóúü', // Catalan
  'åäöéü', // Swedish, Finnish
  'æøåéöü', // Danish, Norwegian
  'áðéíóúýþæö', // Icelandic
];

const centralEuropean = [
  'ąćęłńóśźż', // Polish
  'áčďéěíňóřšťúůýž', // Czech
  'áäčďéíĺľňóôŕšťúýž', // Slovak
  'áéíóöőúüű', // Hungarian
  'ćčđšž', // Croatian, Slovenian, Bosnian
  'ăâîşţ', // Romanian
  'äöüß', // German
  'çëé', // Albanian, plus the common foreign letter é
];

const cyrillic = [
  'абвгдежзийклмнопрстуфхцчшщъыьэюяё',
  'абвгґдеєжзиіїйклмнопрстуфхцчшщьюяў',
  'абвгдђежзијклљмнњопрстћуфхцчџшѓѕќ',
];

const turkish = ['âçğıîöşüûi̇', 'äöüß'];

/**
 * The Windows code pages, then those of Excel's "CSV (Macintosh)" and "CSV (MS-DOS)", then the East
 * Asian ones.
 */
export const codePages: readonly CodePage[] = [
  { name: 'Windows-1252', decoder: { label: 'windows-1252' }, languages: western },
  { name: 'Windows-1250', decoder: { label: 'windows-1250' }, languages: centralEuropean },
  {
    name: 'Windows-1251',
    decoder: { label: 'windows-1251' },
    languages: cyrillic,
  },
  {
    name: 'Windows-1253',
    decoder: { label: 'windows-1253' },
    languages: ['αβγδεζηθικλμνξοπρστυφχψωςάέήίόύώϊϋΐΰ'],
  },
  { name: 'Windows-1254', decoder: { label: 'windows-1254' }, languages: turkish },
  {
    name: 'Windows-1255',
    decoder: { label: 'windows-1255' },
    languages: ['אבגדהוזחטיךכלםמןנסעףפץצקרשת'],
  },
  {
    name: 'Windows-1256',
    decoder: { label: 'windows-1256' },
    languages: ['ءآأؤإئابةتثجحخدذرزسشصضطظعغفقكلمنهوىيپچژگکی'],
  },
  {
    name: 'Windows-1257',
    decoder: { label: 'windows-1257' },
    languages: ['ąčęėįšųūž', 'āčēģīķļņšūž', 'äöõüšž'],
  },
  { name: 'Macintosh', decoder: { label: 'macintosh' }, languages: western },
  {
    name: 'MS-DOS (850)',
    decoder: {
      upperHalf:
        'ÇüéâäàåçêëèïîìÄÅÉæÆôöòûùÿÖÜø£Ø×ƒáíóúñÑªº¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ðÐÊËÈıÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµþÞÚÛÙýÝ¯´\u00ad±‗¾¶§÷¸°¨·¹³²■\u00a0',
    },
    languages: western,
  },
  {
    name: 'MS-DOS (852)',
    decoder: {
      upperHalf:
        'ÇüéâäůćçłëŐőîŹÄĆÉĹĺôöĽľŚśÖÜŤťŁ×čáíóúĄąŽžĘę¬źČş«»░▒▓│┤ÁÂĚŞ╣║╗╝Żż┐└┴┬├─┼Ăă╚╔╩╦╠═╬¤đĐĎËďŇÍÎě┘┌█▄ŢŮ▀ÓßÔŃńňŠšŔÚŕŰýÝţ´\u00ad˝˛ˇ˘§÷¸°¨˙űŘř■\u00a0',
    },
    languages: centralEuropean,
  },
  {
    name: 'MS-DOS (857)',
    decoder: {
      upperHalf:
        'ÇüéâäàåçêëèïîıÄÅÉæÆôöòûùİÖÜø£ØŞşáíóúñÑĞğ¿®¬½¼¡«»░▒▓│┤ÁÂÀ©╣║╗╝¢¥┐└┴┬├─┼ãÃ╚╔╩╦╠═╬¤ºªÊËÈ\ufffdÍÎÏ┘┌█▄¦Ì▀ÓßÔÒõÕµ\ufffd×ÚÛÙìÿ¯´\u00ad±\ufffd¾¶§÷¸°¨·¹³²■\u00a0',
    },
    languages: turkish,
  },
  { name: 'MS-DOS (866)', decoder: { label: 'ibm866' }, languages: cyrillic },
  {
    name: 'Shift JIS',
    decoder: { label: 'shift_jis' },
    languages: [],
    commonBytePairs: /^(?:[\x81-\x83\x88-\x97][\x40-\xfc])+$/,
  },
  {
    name: 'GBK',
    decoder: { label: 'gb18030' },
    languages: [],
    commonBytePairs: /^(?:[\xa1\xa3\xb0-\xd7][\xa1-\xfe])+$/,
  },
  {
    name: 'Big5',
    decoder: { label: 'big5' },
    languages: [],
    commonBytePairs: /^(?:[\xa1-\xc6][\x40-\x7e\xa1-\xfe])+$/,
  },
  {
    name: 'EUC-KR',
    decoder: { label: 'euc-kr' },
    languages: [],
    commonBytePairs: /^(?:[\xa1\xb0-\xc8][\xa1-\xfe])+$/,
  },
];
