// What journeys look for, in both languages.
export const words = {
  en: {
    yours: "Booking confirmed",
    booked: "Booked:",
    moved: "Booking changed",
    cancelled: "Booking cancelled",
    back: "Booking restored",
    quicker: "This desk is no longer available",
    waited: "Sorry for the wait",
    noAnswer: "Still trying",
    offline: "No connection",
  },
  ru: {
    yours: "Бронь подтверждена",
    booked: "Забронировано:",
    moved: "Бронь перенесена",
    cancelled: "Бронь отменена",
    back: "Бронь восстановлена",
    quicker: "Этот стол уже занят",
    waited: "Извините за ожидание",
    noAnswer: "Повторяем запрос",
    offline: "Нет сети",
  },
};
export const languages = Object.keys(words);

/** The same journey in each language. */
export const inBoth = (name, journey) =>
  Object.fromEntries(languages.map((language) => [`${name} (${language})`, () => journey(language, words[language])]));
