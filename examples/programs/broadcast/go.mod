module broadcast

go 1.22
